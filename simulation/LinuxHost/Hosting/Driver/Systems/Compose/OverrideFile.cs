using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Writes the override file with which an incomplete system can run.</summary>
/// <param name="settings">The top-level <c>x-simgraph</c>.</param>
/// <param name="selection">The services of the system.</param>
/// <param name="replacements">Finds other programs.</param>
internal sealed class OverrideFile(ComposeNode settings, ServiceSelection selection, ReplacementProposals replacements)
{
    private const string OmitHead = "    omit:  # or name a project, a program or another image in 'replace'";

    private string Destination => AppHost.WithSettings(settings.Line.File) is [var only] && AppHost.IsProgram(only)
        ? $"{AppHost.SettingsName} beside the AppHost" : "an override file, and pass it after the other files";

    /// <summary>Returns the lines of a message that ends with the file.</summary>
    public string[] Propose(IEnumerable<string> refused, bool hasWorkload)
    {
        List<string> replaced = [], omitted = [], needed = [];
        foreach (string name in refused)
        {
            if (settings["replace"]?[name] is null && replacements.Find(selection.Find(name, settings)) is { } key)
            {
                string caveat = key.Key == "image" ? "without the additions of the original image" : "guessed from the name";
                replaced.Add($"      {Scalar(name)}: {{ {key.Key}: {Scalar(key.AsText())} }}  # {caveat}");
            }
            else
            {
                (selection.IsUsed(name) ? needed : omitted).Add(name);
            }
        }

        if (needed.Count > 0)
        {
            return [$"Correct or replace '{string.Join("', '", needed)}', which '{ComposeKeys.Extension}' uses."];
        }

        // A list is appended to an earlier list, but replaces a single name.
        if (omitted.Count > 0 && settings["omit"]?.Text is { } single)
        {
            omitted.Add(single);
        }

        return
        [
            $"To run what is available, save these lines as {Destination}:",
            .. hasWorkload ? [$"  {ComposeKeys.Extension}:"] : IdleWorkload(),
            .. Section("    replace:", replaced),
            .. Section(OmitHead, omitted.ConvertAll(name => OmittedLine(name, omitted))),
        ];
    }

    private static string[] Section(string head, List<string> lines) => lines.Count == 0 ? [] : [head, .. lines];

    private static string Scalar(string text) =>
        text.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '/' or '-' or '_') ? text
        : $"'{text.Replace("'", "''", StringComparison.Ordinal).Replace("$", "$$", StringComparison.Ordinal)}'";

    private string[] IdleWorkload()
    {
        string name = Enumerable.Range(2, selection.Defined.Count).Select(static number => $"workload{number}").Prepend("workload")
            .Except(selection.Defined.Select(static service => service.Key)).First();
        return
        [
            "  services:",
            $"    {name}: {{ build: /bin/sleep, command: '1' }}  # tests only the start and the stop; put your client here",
            $"  {ComposeKeys.Extension}:",
            $"    workload: {name}",
        ];
    }

    private string OmittedLine(string name, List<string> omitted)
    {
        string[] users = [.. selection.Enabled.Where(service => selection.DependenciesOf(service).Any(other => other.Service == name))
            .Select(static service => service.Key).Except(omitted)];
        string more = users.Length > 1 ? $" and {users.Length - 1} more" : string.Empty;
        return $"      - {Scalar(name)}{(users is [var first, ..] ? $"  # {first}{more} may fail without it" : null)}";
    }
}
