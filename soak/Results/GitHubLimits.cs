// Long reports are shortened, and findings beyond 5,000 results, 10 MB of SARIF or 1 MiB of Markdown are omitted, warnings first.

namespace SimGraph.Soak.Results;

/// <summary>The limits of GitHub's page "SARIF support for code scanning", and of its runner. .ci/action has that of annotations.</summary>
internal static class GitHubLimits
{
    /// <summary>A larger summary is dropped as a whole.</summary>
    public const int StepSummaryBytes = 1 << 20;

    /// <summary>The runner keeps the first 4,096 characters of an annotation. The rest is room for the secrets that it masks.</summary>
    public const int MessageLength = 4000;

    /// <summary>For the name of a rule, and for the title of an annotation.</summary>
    public const int NameLength = 255;

    /// <summary>Code scanning shows this many results of a run, and refuses more than 25,000 results or rules.</summary>
    public const int Results = 5000;

    /// <summary>Code scanning takes 10 MB after compression, which never makes text larger.</summary>
    public const int SarifBytes = 10_000_000;

    public const int LocationsOfResult = 10;
}
