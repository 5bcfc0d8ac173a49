using SimGraph.Properties;
using SimGraph.Soak;
using SimGraph.Soak.Startup;
using SimGraph.Soak.Tools;

using var signals = new StopSignals();
return new ToolsApp(ScenarioCatalog.All, Terminal.OfProcess(signals.Interrupted)).Run(args);
