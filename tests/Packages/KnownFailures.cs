namespace SimGraph.Tests.Packages;

/// <summary>The scenarios that fail because of SimGraph. Every seed must fail as listed. The test is then reported as skipped.</summary>
internal static class KnownFailures
{
    private static readonly Entry[] All =
    [
        new("Garnet", new("nondeterminism.escape", "NativeDevice_CreateWithBackend of native_device"),
            "Its default device for files is a native library, which only hosted programs have a substitute for."),
    ];

    public static Entry? Of(string package) => Array.Find(All, entry => entry.Package == package);

    /// <param name="Package">The name that its test passes to <see cref="PackageTest"/>.</param>
    /// <param name="Failure">How it fails.</param>
    /// <param name="Reason">Why it fails.</param>
    internal sealed record Entry(string Package, ExpectedFailure Failure, string Reason)
    {
        public override string ToString() => $"KNOWN FAILURE of {Package}: {Failure.Code}. {Reason}";
    }
}
