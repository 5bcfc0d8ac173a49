using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>Shortens reports for CI services, which refuse large files.</summary>
internal static class FindingExcerpt
{
    private const int ReportLengthMax = 8000;
    private const string Gap = " … ";

    public static string Of(Finding finding) => Of(finding.ToString(), ReportLengthMax);

    /// <summary>Omits the middle, because a report ends with its repair and its command.</summary>
    public static string Of(string text, int lengthMax)
    {
        string safe = SafeText.Of(text);
        int half = (lengthMax - Gap.Length) / 2;
        return safe.Length <= lengthMax ? safe : SafeText.Printable($"{safe[..half]}{Gap}{safe[^half..]}");
    }
}
