using System.Collections;
using System.Collections.Concurrent;
using Mono.Cecil;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;

namespace SimGraph.Hosting.Driver.Results;

/// <summary>Hashes what runs of one test assembly depend on, as it is during this command. Thread-safe.</summary>
internal sealed class CurrentInputs
{
    // These describe one terminal or one job of GitHub Actions, and so differ in each command.
    private static readonly string[] SessionVariables =
    [
        "_", "PWD", "OLDPWD", "SHLVL", "HOSTNAME", "WINDOWID", "GPG_TTY", "TMUX", "TMUX_PANE", "WT_SESSION", "WSL_INTEROP",
        "INVOCATION_ID", "JOURNAL_STREAM", "SYSTEMD_EXEC_PID", "ImageVersion",
    ];

    private static readonly string[] SessionPrefixes =
        ["GITHUB_", "RUNNER_", "ACTIONS_", "SSH_", "XDG_SESSION_", "VSCODE_", "GNOME_TERMINAL_"];

    private readonly ConcurrentDictionary<string, string> _files = new(StringComparer.Ordinal);
    private readonly Lazy<string> _middleware;
    private readonly string _shared;

    /// <param name="assembly">The test assembly.</param>
    /// <param name="own">The user's assemblies beside it.</param>
    /// <param name="tests">The names of its tests.</param>
    /// <param name="variables">The environment variables, which the tests inherit.</param>
    public CurrentInputs(string assembly, IReadOnlyList<ModuleDefinition> own, IReadOnlySet<string> tests, IDictionary variables)
    {
        Code = new CodeHashes(own, tests);
        foreach (string path in own.Select(static module => module.FileName))
        {
            _files[path] = _files[Path.ChangeExtension(path, ".pdb")] = "hashed by method";
        }

        // The manifests also have the versions of the user's projects. The runtime only takes the paths of the assemblies from them.
        foreach (string manifest in Directory.GetFiles(Path.GetDirectoryName(assembly)!, "*.deps.json"))
        {
            _files[manifest] =
                string.Concat(File.ReadLines(manifest).Where(static line => line.Contains(".dll\"", StringComparison.Ordinal)));
        }

        IEnumerable<string> settings = variables.Keys.Cast<string>().Where(static name => !IsOfSession(name))
            .Order(StringComparer.Ordinal).Select(name => $"{name}={variables[name]}");
        string simulator = FileContent.KeyOf(Directory.GetFiles(AppContext.BaseDirectory, "SimGraph.*.dll"));
        IEnumerable<string> packages = RunInputs.RuntimeFilesOf(assembly).Order(StringComparer.Ordinal);
        _shared = ContentCache.KeyOf([], [simulator, Code.Declarations, .. settings, .. packages]);
        _middleware = new(() =>
            $"{SkippedTransactions.Find(assembly, skipsPipeline: false)} {SkippedTransactions.Find(assembly, skipsPipeline: true)}");
    }

    public CodeHashes Code { get; }

    /// <summary>Hashes what is known before a run.</summary>
    public string Before(HostedRequest request)
    {
        // The verdict of a handler depends on middleware that its test does not execute.
        bool skipsMiddleware = request.Plan.Test?.Requests is { IsHandler: true } or { IsDirect: true };

        // These two only tell a reader of a recording how it was made.
        string plan = RecordCodec.Encode(request with { Plan = request.Plan with { Source = null, Inputs = null } });
        return ContentCache.KeyOf([], _shared, plan, skipsMiddleware ? _middleware.Value : string.Empty);
    }

    /// <summary>Hashes the methods and files that an earlier run has used.</summary>
    public string Of(RunInputs used) =>
        ContentCache.KeyOf([], [Code.Of(used), .. used.Paths.Select(path => _files.GetOrAdd(path, Describe))]);

    private static bool IsOfSession(string name) =>
        SessionVariables.Contains(name) || Array.Exists(SessionPrefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    private static string Describe(string path)
    {
        if (path is [_, .., '/'])
        {
            return string.Join('/', RealFiles.Names(path).Order(StringComparer.Ordinal));
        }

        RealFiles.Status? status = RealFiles.StatusOf(path, followsLink: true);
        Guid? content = null;
        bool hasContent = status?.Type == NodeStatus.Regular && RealFiles.IsReadable(path);
        if (hasContent && !CacheFiles.Try(() => content = FileContent.HashOf(path)))
        {
            // Another program has locked it, so it may have any content.
            content = Guid.NewGuid();
        }

        return $"{status?.Type} {status?.Permissions} {RealFiles.LinkAt(path)} {content}";
    }
}
