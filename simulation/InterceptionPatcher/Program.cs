// The build starts this program with the runtimeconfig.json of the test project, so it runs on the .NET that the tests will use.

using SimGraph.InterceptionPatcher;
using SimGraph.Simulation.Kernel.Interception;

if (args is not ([_] or [_, "--self-contained" or "--remove"]))
{
    Console.Error.WriteLine("usage: SimGraph.InterceptionPatcher PROGRAM.deps.json [--self-contained | --remove]");
    return 1;
}

if (args is [var published, "--remove"])
{
    DependencyFile.Update(published, assets: null);
    return 0;
}

// The package SimGraph.Coyote alone must not change how simulations run. Only Coyote tests work in a self-contained project.
(string dependencyFile, bool isSelfContained) = (args[0], args.Length > 1);
Dictionary<string, HookedMethod[]> hooks = [];
if (DependencyFile.Lists(dependencyFile, "SimGraph.Coyote"))
{
    hooks[PatchedFiles.ScheduleField] = ScheduleMethods.All;
}

if (!isSelfContained && (hooks.Count == 0 || DependencyFile.Lists(dependencyFile, "SimGraph.Interception")))
{
    hooks[PatchedFiles.HookField] = HookedMethod.All;
}

var copy = new RuntimeCopy(Path.GetDirectoryName(Path.GetFullPath(dependencyFile))!, hooks);
try
{
    if (isSelfContained)
    {
        copy.PatchOwnRuntime();
        return 0;
    }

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
