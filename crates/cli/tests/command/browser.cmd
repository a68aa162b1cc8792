@rem Stands in for a browser on Windows: writes the address that it is given into the file SHOWN.
@>"%SHOWN%" echo %~1
