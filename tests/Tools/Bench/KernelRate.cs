namespace SimGraph.Soak.Tools.Bench;

internal readonly record struct KernelRate(KernelWork Work, double StepsPerSecond, double BytesPerStep);
