using System.Runtime.CompilerServices;
using SimGraph.Soak;
using SimGraph.Soak.Commands;

// Compiled programs may look for these public types in this assembly.
[assembly: TypeForwardedTo(typeof(LockService.LockServer))]
[assembly: TypeForwardedTo(typeof(SimGraph.Soak.Demo.LockPlan))]

if (InterceptedRestart.TryRun(args) is { } exitCode)
{
    return exitCode;
}

RuntimeRestart.IfUseful(args);
using var signals = new StopSignals();

// A minimal installation lacks this assembly.
var full = Type.GetType("SimGraph.Soak.Commands.FullEdition, SimGraph.Soak.Full");
IEdition edition = full is null ? new MinimalEdition() : (IEdition)Activator.CreateInstance(full)!;
int result = new SimGraphApp(edition.Scenarios, edition, Terminal.OfProcess(signals.Interrupted)).Run(args);

// A return would wait for the foreground threads that a user's tests, scenarios or models have left in this process.
Environment.Exit(result);
return result;
