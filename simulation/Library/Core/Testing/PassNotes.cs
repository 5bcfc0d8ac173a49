using System.Net;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Picture;

namespace SimGraph.Simulation.Testing;

/// <summary>Says what a test that has passed has seen without failing, and which code it has not reached.</summary>
internal static class PassNotes
{
    private const int RacesMax = 3;

    /// <summary>Returns sentences that each begin with a space. Writes a page with the whole lists, if there are any.</summary>
    public static string Of(CampaignReport report, TestName test)
    {
        string[] races = [.. report.Races.Where(static one => one.Race.Kind == RaceKind.Access).Select(static one => one.Race.Describe())];
        (string summary, string[] unreached) = report.Coverage?.Describe() ?? (string.Empty, []);
        string more = races.Length > RacesMax ? $"; and {races.Length - RacesMax} more" : string.Empty;
        return (races is [] ? null : $" Data races that no run has turned into a failure: {string.Join("; ", races.Take(RacesMax))}{more}.")
            + (summary is "" ? null : $" {summary}")
            + (races.Length + unreached.Length == 0 ? null : $" The whole list: {WritePage(test, summary, races, unreached)}");
    }

    private static string WritePage(TestName test, string summary, string[] races, string[] unreached)
    {
        static string Section(string title, string[] lines) =>
            lines is [] ? string.Empty : $"<h2>{title}</h2>\n<pre>{WebUtility.HtmlEncode(string.Join('\n', lines))}</pre>\n";

        string path = $"{TestFiles.PathOf($"{test.XunitPattern} {test.Row?.Key}".TrimEnd())}-pass.html";
        string name = WebUtility.HtmlEncode($"{test}");
        try
        {
            WholeFile.Write(
                path,
                $"<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<title>{name}</title>\n<style>{PageStyle.Sheet}</style>\n"
                    + $"<h1>{name} has passed</h1>\n<p>{WebUtility.HtmlEncode(summary.Split(" Not reached")[0])}</p>\n"
                    + Section("Data races that no run has turned into a failure", races)
                    + Section("Code that no run has reached, the most important first", unreached) + "</html>\n");
            return path;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"not written: {failure.Message}";
        }
    }
}
