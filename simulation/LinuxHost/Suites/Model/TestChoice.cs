namespace SimGraph.Hosting.Suites.Model;

/// <summary>What a seed chooses for a run of tests, apart from its interruptions.</summary>
[Flags]
internal enum TestChoice
{
    None = 0,

    /// <summary>Whether the first test begins just before a day, a month or a year ends.</summary>
    Date = 1,

    /// <summary>The number of processors, and whether the thread pool is bounded.</summary>
    Pool = 2,

    /// <summary>Whether timers fire slightly early or late.</summary>
    Timers = 4,

    /// <summary>The order in which ready work runs, and on which thread of the pool.</summary>
    Order = 8,

    Randomness = 16,
    HashOrder = 32,

    /// <summary>Whether a bounded pool is slow to replace blocked threads, as it is when memory is short.</summary>
    Memory = 64,

    /// <summary>Whether the process of the tests has another time zone than UTC.</summary>
    TimeZone = 128,

    /// <summary>Whether it formats, parses and compares with another culture than the invariant one.</summary>
    Culture = 256,

    All = Date | Pool | Timers | Order | Randomness | HashOrder | Memory | TimeZone | Culture,
}
