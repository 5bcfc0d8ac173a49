using System.Runtime.CompilerServices;
using SimGraph.Properties;
using SimGraph.Soak;
using SimGraph.Soak.Startup;

if (InterceptedRestart.TryRun(args) is { } exitCode)
{
    return exitCode;
}

RuntimeRestart.IfUseful(args);
using var signals = new StopSignals();
int result = Run(args, signals.Interrupted);

// A return would wait for the foreground threads that a user's tests, scenarios or models have left in this process.
Environment.Exit(result);
return result;

// The code above is also compiled before a restart, which must not load the scenarios.
[MethodImpl(MethodImplOptions.NoInlining)]
static int Run(string[] args, CancellationToken interrupted) =>
    new SimGraphApp(ScenarioCatalog.All, Terminal.OfProcess(interrupted)).Run(args);
