using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Soak;

/// <summary>Names of exit codes. <see cref="CommandExit"/> derives the code of a search from its findings.</summary>
internal static class ExitCodes
{
    public const int Held = CommandExit.Held;
    public const int Usage = 1;
    public const int Nondeterminism = (int)ViolationClass.Nondeterminism;

    /// <summary>A planted defect was not found.</summary>
    public const int Survived = (int)ViolationClass.Safety;

    /// <summary>An existing test fails under a legal schedule.</summary>
    public const int FlakyTest = (int)ViolationClass.Safety;

    public const int Harness = (int)ViolationClass.Harness;
    public const int Interrupted = CommandExit.Interrupted;
}
