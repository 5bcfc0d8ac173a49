namespace SimGraph.Tests.Packages;

/// <summary>
/// The runs that fail because of SimGraph, or for a reason that is not yet known. Each must fail as listed, and all other seeds must be
/// sound. The test is then reported as skipped.
/// </summary>
internal static class KnownFailures
{
    private static readonly Entry[] All =
    [
        new("Garnet", Seeds: null, new("nondeterminism.escape", "NativeDevice_CreateWithBackend of native_device"),
            "Its default device for files is a native library, which only hosted programs have a substitute for."),
    ];

    public static Entry[] Of(string package) => Array.FindAll(All, entry => entry.Package == package);

    /// <param name="Package">The name that its test passes to <see cref="PackageTest"/>.</param>
    /// <param name="Seeds">The seeds that fail; null for all. The first one runs however few seeds are requested.</param>
    /// <param name="Failure">How they fail.</param>
    /// <param name="Reason">Why they fail.</param>
    internal sealed record Entry(string Package, int[]? Seeds, ExpectedFailure Failure, string Reason)
    {
        /// <summary>Ends the runs of the package early. A hang needs many seconds to reach the simulator's own limit.</summary>
        public long? StepsMax { get; init; }

        public bool Covers(int seed) => Seeds?.Contains(seed) ?? true;

        public override string ToString() => $"KNOWN FAILURE of {Package} at "
            + $"{(Seeds is null ? "every seed" : $"seed {string.Join(", ", Seeds)}")}: {Failure.Code}. {Reason}";
    }
}
