// What the files of this folder have beside the language.

/** The function of www/javascript/driver.wat. */
declare function host(number: number, ...args: unknown[]): any;

// QuickJS has these by itself.
declare const performance: { now(): number };
declare function atob(base64: string): string;
declare function btoa(bytes: string): string;
