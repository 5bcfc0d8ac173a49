namespace SimGraph.Soak.Tools.Bench;

internal readonly record struct EngineRate(double RunsPerSecond, double StepsPerSecond, double StepsPerRun);
