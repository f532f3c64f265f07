/** The settings that a test run reads from environment variables. */
export interface TestEnvironment {
  /** the binary under test */
  binary: string;
  /** the same binary built with an extra record kind that consists only of a definition */
  specimen: string;
  /** the browser executable */
  chromium: string;
  /** the folder for screenshots and traces of failures */
  out: string;
}

const descriptions: Record<string, string> = {
  HOLDFAST_BINARY: 'the built program (go build -o … .)',
  HOLDFAST_SPECIMEN: 'the program built with one kind more (go build -tags specimen -o … .)',
  HOLDFAST_CHROMIUM: 'the browser, such as the output of: command -v chromium',
  HOLDFAST_OUT: 'a folder for pictures and traces',
};

function requireVariable(name: string): string {
  const value = process.env[name];
  if (value === undefined || value === '')
    throw new Error(`${name} is not set: ${descriptions[name] ?? ''}. ./build/test.sh journeys sets it.`);
  return value;
}

/** Reads the environment. Throws an error that names the first missing variable. */
export function readEnvironment(): TestEnvironment {
  return {
    binary: requireVariable('HOLDFAST_BINARY'),
    specimen: requireVariable('HOLDFAST_SPECIMEN'),
    chromium: requireVariable('HOLDFAST_CHROMIUM'),
    out: requireVariable('HOLDFAST_OUT'),
  };
}
