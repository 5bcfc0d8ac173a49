// The page consists of a fixed template, a fixed script, and the run as compressed data in Base64, which cannot close its element. The
// Content-Security-Policy admits only that script and that style sheet, and no request.
//
// The build embeds the modules of the folder Script without Node.js, and each page concatenates them. So each import must have a line of
// its own and must not rename anything, and top-level names must be unique across modules. .ci/lint/javascript and .ci/checks/viewer
// check that.
//
// A picture drawn in C# would need no script, but could not zoom, and would grow with each event. A zoom library such as d3-zoom would
// need Node.js in every build, or a copy in the repository, to replace a short script.

using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;

namespace SimGraph.Simulation.Viewer;

/// <summary>Writes a run or a report as one HTML page that works offline.</summary>
internal static class RunPage
{
    /// <summary>Distinguishes these pages from those of other tools.</summary>
    internal const string Generator = """<meta name="generator" content="SimGraph">""";

    private const string Prefix = "Viewer/";
    private static readonly string Style = Read("page.css") + Read("suite.css");
    private static readonly string Body = Read("page.html");
    private static readonly string Script = JoinModules();

    /// <summary>The source that admits the page's script, and no other, in a Content-Security-Policy.</summary>
    internal static string ScriptSource => SourceOf(Script);

    internal static string Write(RecordedRun run) => Write(run, notes: []);

    /// <param name="run">The run to show.</param>
    /// <param name="notes">Lines that follow its violation, such as what the run has not checked.</param>
    internal static string Write(RecordedRun run, IReadOnlyList<string> notes) =>
        Write(run, string.Join('\n', run.Violation is null ? notes : ViolationLines.Of(run).Concat(notes)));

    /// <param name="run">The run to show.</param>
    /// <param name="verdict">The text below the heading.</param>
    internal static string Write(RecordedRun run, string verdict)
    {
        string heading = run.Violation is { } found ? Finding.HeadingOf(found) : "No violation";
        IEnumerable<string> story = (run.Violation is null ? [] : run.Story.Lines).Select(
            static line => string.Create(CultureInfo.InvariantCulture, $"{line.At.TotalSeconds,9:0.000}  {line.Text}"));
        return Write(run.Title, [run.Title, heading, verdict, .. story, run.Repeat], PageData.Encode(run, heading, verdict));
    }

    /// <param name="title">The name of the browser's tab.</param>
    /// <param name="plain">The lines for a browser without scripts.</param>
    /// <param name="data">The result of <see cref="PageData.Compress"/>.</param>
    internal static string Write(string title, IEnumerable<string> plain, byte[] data)
    {
        string policy = $"default-src 'none'; script-src {ScriptSource}; style-src {SourceOf(Style)}; base-uri 'none'; "
            + "form-action 'none'; require-trusted-types-for 'script'";
        return $"""
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="{policy}">
            <meta name="viewport" content="width=device-width">
            {Generator}
            <title>{Escape(title)}</title>
            <style>{Style}</style></head><body>
            <pre id="plain">{string.Join('\n', plain.Select(Escape))}</pre>
            {Body}<script id="data" type="application/octet-stream">{Convert.ToBase64String(data)}</script>
            <script type="module">{Script}</script>
            </body></html>

            """;
    }

    private static string Escape(string text) => WebUtility.HtmlEncode(PageStrings.Clean(text));

    private static string SourceOf(string text) => $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    // A page is one file, so the modules become one: each import has a line of its own, and only main.js runs code when it is loaded.
    private static string JoinModules() => string.Join('\n', typeof(RunPage).Assembly.GetManifestResourceNames()
        .Where(static name => name.StartsWith(Prefix, StringComparison.Ordinal) && name.EndsWith(".js", StringComparison.Ordinal))
        .Select(static name => name[Prefix.Length..])
        .OrderBy(static name => name == "main.js").ThenBy(static name => name, StringComparer.Ordinal)
        .SelectMany(static name => Read(name).Split('\n'))
        .Where(static line => !line.StartsWith("import ", StringComparison.Ordinal)));

    // A browser normalizes line ends before it computes a hash.
    private static string Read(string name)
    {
        using var reader = new StreamReader(typeof(RunPage).Assembly.GetManifestResourceStream(Prefix + name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
