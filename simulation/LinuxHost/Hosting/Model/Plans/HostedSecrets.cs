using SimGraph.Hosting.Model.Programs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace.Messages;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;
using Setting = (string Name, string Value);

namespace SimGraph.Hosting.Model.Plans;

/// <summary>What hosting adds to <see cref="SecretValues"/>: the files of a system, YAML, and trials.</summary>
internal static class HostedSecrets
{
    private const int DepthMax = 32;

    public static SecretValues WithFiles(this SecretValues known, params IEnumerable<string> paths) => known.WithFiles(paths, InYaml);

    /// <summary>Hides them in the names of calls. See <see cref="Rules.Calls.CallMatching"/> for how a replay finds those.</summary>
    public static RequestTrial Hide(this SecretValues secrets, RequestTrial trial) => trial with
    {
        Call = secrets.Hide(trial.Call),
        SecondSwitch = trial.SecondSwitch is { } second ? second with { Call = secrets.Hide(second.Call) } : null,
    };

    /// <summary>Lists the conventional files in and above the folders of a system's programs, and beside its Compose file.</summary>
    public static IEnumerable<string> FilesOf(HostedSystem system)
    {
        IEnumerable<string?> ofPrograms = system.Services.Where(static one => !one.IsNative)
            .SelectMany(static one => new[] { Path.GetDirectoryName(one.Program.Path), one.Program.WorkingFolder });
        string[] volumes = [.. system.Services.SelectMany(static one => one.Volumes).Select(static one => one.Source).OfType<string>()];
        IEnumerable<string> folders =
        [
            .. ofPrograms.OfType<string>().Where(Directory.Exists).Distinct().SelectMany(UpToRepository),
            .. system.Files.Take(1).Select(static compose => Path.GetDirectoryName(Path.GetFullPath(compose))!),
            .. volumes,
        ];
        return folders.Distinct().SelectMany(SettingsPaths.ConventionalIn).Concat(volumes).Where(SettingsPaths.MayHaveSettings)
            .Concat(system.VariableFiles ?? []);
    }

    private static IEnumerable<string> UpToRepository(string folder)
    {
        folder = Path.GetFullPath(folder);
        int rootLength = SourceTree.Of(folder) is { } root ? $"/{root}".Length : folder.Length;
        for (string? above = folder; above?.Length >= rootLength; above = Path.GetDirectoryName(above))
        {
            yield return above;
        }
    }

    private static IEnumerable<Setting>? InYaml(string text)
    {
        var stream = new YamlStream();
        try
        {
            stream.Load(new StringReader(text));
        }
        catch (YamlException)
        {
            return null;
        }

        return stream.Documents.SelectMany(static document => Walk(document.RootNode, string.Empty, depth: 0));

        // Aliases can form a cycle.
        static IEnumerable<Setting> Walk(YamlNode node, string name, int depth) => (depth < DepthMax ? node : null) switch
        {
            YamlMappingNode map => map.Children.SelectMany(member => Walk(member.Value, $"{name}:{member.Key}", depth + 1)),
            YamlSequenceNode items => items.Children.SelectMany(item => Walk(item, name, depth + 1)),
            _ => [(name, (node as YamlScalarNode)?.Value ?? string.Empty)],
        };
    }
}
