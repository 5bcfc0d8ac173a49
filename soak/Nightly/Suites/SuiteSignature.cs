using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Database;

namespace SimGraph.Soak.Nightly.Suites;

/// <summary>Names the failure of a test so that other seeds of the same defect get the same name.</summary>
internal static partial class SuiteSignature
{
    public static ViolationClass ClassOf(SuiteFailure failure) => (ViolationClass?)failure.Class ?? CoyoteRepro.ClassOf(failure.Message);

    /// <summary>The test, and in parentheses the beginning of the assertion or exception, or else the check. Numbers become N.</summary>
    public static string Of(string test, SuiteFailure failure)
    {
        string detail = Thrown.Match(failure.Message) is { Success: true } thrown ? thrown.Groups[1].Value
            : BrokenPromise.Match(failure.Message) is { Success: true } promise ? promise.Value
            : failure.Check ?? Beginning.Match(failure.Message).Value;
        return $"{test} ({Number.Replace(detail.TrimEnd(), "N")})";
    }

    // Values, paths and lists of tasks follow a colon, a bracket or a quote. The type of an assertion adds nothing to its text.
    [GeneratedRegex(@"\b(?:(?:True|False|Fail)Exception: )?((?:(?<=Exception: )|\w+Exception: )[^:(\['""\r\n]{1,80})")]
    private static partial Regex Thrown { get; }

    // Coyote reports a promise in two wordings, depending on whether the schedule had ended.
    [GeneratedRegex(@"\w+(?= detected (?:potential )?liveness)")]
    private static partial Regex BrokenPromise { get; }

    [GeneratedRegex(@"^[^.:\r\n]{0,80}")]
    private static partial Regex Beginning { get; }

    [GeneratedRegex(@"[0-9]+(?:\.[0-9]+)?")]
    private static partial Regex Number { get; }
}
