namespace SimGraph.Hosting.Suites.Model;

/// <summary>What a test has used that can differ between two runs.</summary>
[Flags]
internal enum TestUsage
{
    None = 0,
    Threads = 1,
    Clock = 2,
    Randomness = 4,
    HashOrder = 8,
}
