module glomers

go 1.21
