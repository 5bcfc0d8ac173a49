using SimGraph.Soak;
#if MINIMAL
using SimGraph.Soak.Commands;
#else
using SimGraph.Properties;
using SimGraph.Soak.Commands.Full;
#endif

RuntimeRestart.IfUseful(args);
using var signals = new StopSignals();
var terminal = Terminal.OfProcess(signals.Interrupted);
#if MINIMAL
return new SimGraphApp(scenarios: [], new MinimalEdition(), terminal).Run(args);
#else
return new SimGraphApp(ScenarioCatalog.All, new FullEdition(ScenarioCatalog.ClusterBench), terminal).Run(args);
#endif
