// The build starts this program with the runtimeconfig.json of the test project, so it runs on the .NET that the tests will use.

using SimGraph.InterceptionPatcher;

if (args is not [string dependencyFile])
{
    Console.Error.WriteLine("usage: SimGraph.InterceptionPatcher PROGRAM.deps.json");
    return 1;
}

var copy = new RuntimeCopy(Path.GetDirectoryName(Path.GetFullPath(dependencyFile))!);
try
{
    copy.Ensure();
    DependencyFile.Update(dependencyFile, copy.Assets);
    return 0;
}
catch (Exception failure) when (failure is MissingMemberException or IOException or UnauthorizedAccessException)
{
    // The other tests of the project must still run, so this is no error. A run that needs the copy fails with its own message.
    string problem = failure is MissingMemberException ? $"it lacks {failure.Message}" : failure.Message.ReplaceLineEndings(" ");
    Console.WriteLine($"SimGraph.Interception: warning SIMGRAPH001: .NET {Environment.Version} cannot be patched: {problem}");
    DependencyFile.Update(dependencyFile, assets: null);
    return 0;
}
