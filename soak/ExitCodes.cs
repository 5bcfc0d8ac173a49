using SimGraph.Simulation.Kernel;

namespace SimGraph.Soak;

/// <summary>Exit codes other than those of the violation classes (2 to 6), which are the values of their enum.</summary>
internal static class ExitCodes
{
    public const int Held = 0;
    public const int Usage = 1;
    public const int Nondeterminism = 5;

    /// <summary>A planted defect was not found.</summary>
    public const int Survived = (int)ViolationClass.Safety;

    /// <summary>An existing test fails under a legal schedule.</summary>
    public const int FlakyTest = (int)ViolationClass.Safety;

    public const int Harness = 7;
    public const int Interrupted = 130;
}
