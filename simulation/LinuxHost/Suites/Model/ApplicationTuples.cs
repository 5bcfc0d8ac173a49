// The guest and SimGraph.WebRunner both compile this file, for the reason that WebTuples.cs gives.

// What the runner needs; HttpSuite explains the schema, the scripts and the withheld settings.
// Own has the application's own assemblies, its entry assembly first. Replaced receives a phrase for each part of
// the application that has been replaced and used, and Mailed the name and the value of each text that a sender of mail receives.
// PrepareDatabase executes calls that belong to no request, and whose rows are there when each trial begins.
global using ApplicationSetup = (
    System.Reflection.Assembly[] Own, bool IsSearch, bool CreatesOwnSchema, string[] SqlScripts,
    System.Action<string> Replaced, System.Action<string, string> Mailed,
    string[] WithheldSettings, System.Action<System.Action> PrepareDatabase);

// The application, which is not yet started. Send takes the method, the path, the headers and the body. DescribeRoutes returns a JSON
// array of RouteShape. MissingSettings lists the keys that the application has read without getting a value, the latest first.
// OnOpening takes a DbConnection that is about to be opened. SuspectSettings takes whether the start has succeeded; see HttpReport.
global using ApplicationControl = (
    System.Action Start,
    System.Func<string, string, string[], byte[], System.Threading.Tasks.Task<(int Status, string[] Headers, byte[] Body)>> Send,
    System.Func<string> DescribeRoutes,
    System.Func<string[]> MissingSettings,
    System.Func<System.Collections.Generic.KeyValuePair<string, string?>[]> Settings,
    System.Func<bool> HasStopped,
    System.Func<bool> HasCachedEntries,
    System.Action ClearCaches,
    System.Action Stop,
    System.Action<object> OnOpening,
    System.Func<bool, string[]> SuspectSettings);
