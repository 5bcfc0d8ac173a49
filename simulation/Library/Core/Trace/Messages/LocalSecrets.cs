using System.Collections;
using System.Collections.Concurrent;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

#pragma warning disable RS0030 // Secrets come from the real machine. They change only texts, which are no part of a run's hash.

namespace SimGraph.Simulation.Trace.Messages;

// Most runs have neither a listener nor a violation, so the sources are only noted, and read when a text needs them. A file counts for
// the whole process, because a static field can carry its secret into later runs.
/// <summary>Finds the secrets of code that runs in this process: in its variables, its files of settings, and the hosts of a run.</summary>
internal sealed class LocalSecrets
{
    private static readonly ConcurrentDictionary<string, string[]> FilesOfPrograms = new(StringComparer.Ordinal);
    private static readonly ConcurrentDictionary<string, bool> OpenedFiles = new(StringComparer.Ordinal);
    private static readonly ConcurrentDictionary<(string Name, string Value), bool> Arguments = [];
    private static readonly ConcurrentDictionary<string, SecretValues> OfEnvironments = new(StringComparer.Ordinal);
    private static readonly ConcurrentDictionary<string, string> ShownNames = new(StringComparer.Ordinal);

    private readonly List<IEnumerable<KeyValuePair<string, string?>>> _settings = [];
    private SecretValues? _values;
    private int _settingsRead;

    /// <summary>In a simulated process, the driver hides them.</summary>
    public static SecretValues OfProcess
    {
        get
        {
            if (DotNetCode.IsSimulated)
            {
                return SecretValues.None;
            }

            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            AddProgram(AppContext.BaseDirectory);
            IEnumerable<string> files = FilesOfPrograms.Values.SelectMany(static one => one).Concat(OpenedFiles.Keys);
            return OfVariables().WithFiles(files.Order(StringComparer.Ordinal), readYaml: null);
        }
    }

    /// <summary>Those of the process and of this run.</summary>
    public SecretValues Values
    {
        get
        {
            // A program may add a setting at any time.
            IEnumerable<KeyValuePair<string, string?>> settings = _settings.SelectMany(static one => one);
            int count = settings.Count();
            (_values, _settingsRead) = (count == _settingsRead ? _values : null, count);
            return _values ??= OfProcess.With(settings.SelectMany(static one => SettingsFile.SecretsOf((one.Key, $"{one.Value}"))));
        }
    }

    /// <summary>Hides the secrets of the process, and those that their names or forms reveal.</summary>
    public static string Hide(string text) => Secrets.Hide(OfProcess.Hide(text));

    /// <summary>Adds the conventional files from the folder of a program up to its repository, or else to its project.</summary>
    public static void AddProgram(string folder) => FilesOfPrograms.GetOrAdd(folder, static folder =>
    {
        List<string> around = [];
        for (string? above = folder; Directory.Exists(above); above = Path.GetDirectoryName(above))
        {
            around.Add(above);
        }

        int root = around.FindIndex(static one => Path.Exists(Path.Join(one, ".git")));
        root = root >= 0 ? root : around.FindIndex(static one => Directory.EnumerateFiles(one, "*.??proj", new EnumerationOptions()).Any());
        return [.. around.Take(Math.Max(root, 0) + 1).SelectMany(SettingsPaths.ConventionalIn).Where(SettingsPaths.MayHaveSettings)];
    });

    /// <summary>Notes the argument of a test, which is a secret if its parameter has a name such as <c>password</c>.</summary>
    public static void AddArgument(string? name, object? value) =>
        _ = value is string text && Secrets.Labels($"{name}") && Arguments.TryAdd((name!, text), true);

    /// <summary>Notes a file that the run opens.</summary>
    public void AddFile(string? path)
    {
        if (path is not null && SettingsPaths.MayHaveSettings(path))
        {
            OpenedFiles.TryAdd(path, true);
            _values = null;
        }
    }

    public void AddSettings(IEnumerable<KeyValuePair<string, string?>> settings) => _settings.Add(settings);

    /// <summary>Hides the secrets in the names of probes or counters. Each run has the same names, so they are searched once.</summary>
    public SortedDictionary<string, T> HideNames<T>(SortedDictionary<string, T> counts)
    {
        string Shown(string name) => ShownNames.GetOrAdd(name, static (name, run) => run.Values.Hide(name), this);
        foreach (string name in counts.Keys.Where(name => Shown(name) != name).ToArray())
        {
            counts.Remove(name, out T? count);
            counts.TryAdd(Shown(name), count!);
        }

        return counts;
    }

    // A test may set a variable at any time. Reading them is cheap, but searching them is not.
    private static SecretValues OfVariables()
    {
        (string Name, string Value)[] variables =
        [
            .. Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Select(static one => ($"{one.Key}", $"{one.Value}")),
            .. Arguments.Keys,
        ];
        string[] folders = [.. FilesOfPrograms.Keys];
        return OfEnvironments.GetOrAdd(
            string.Concat(variables) + folders.Length,
            _ => new(variables.SelectMany(static one => SecretValues.In(one.Name, one.Value)), folders));
    }
}
