using System.Globalization;
using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Generates the folder in /proc of each process of a machine.</summary>
internal static class ProcessFiles
{
    private const long NanosecondsPerTick = 10_000_000;

    private static readonly Dictionary<string, Func<NativeProcess, string>> Texts = new()
    {
        ["cgroup"] = static _ => "0::/\n",
        ["cmdline"] = static process => ReadReal(process, "cmdline"),
        ["comm"] = static process => $"{process.Name}\n",
        ["environ"] = static process => ReadReal(process, "environ"),
        ["maps"] = static process => process.IsAlive ? MemoryMaps.DescribeStack(process) : string.Empty,
        ["mountinfo"] = static _ => "1 1 0:1 / / rw - ext4 /dev/root rw\n",
        ["mounts"] = static _ => "/dev/root / ext4 rw 0 0\n",
        ["stat"] = DescribeStat,
        ["statm"] = static _ => "4096 4096 0 0 0 0 0\n",
        ["status"] = DescribeStatus,
    };

    private static readonly Dictionary<string, Func<NativeProcess, string>> Links = new()
    {
        ["cwd"] = static process => process.WorkingFolder,
        ["exe"] = static process => process.Executable,
        ["net"] = static _ => "../net",
        ["root"] = static _ => "/",
    };

    public static LowerNode? Find(NativeProgram program, string place)
    {
        if (Split(program, place) is not var (process, names))
        {
            return null;
        }

        NodeStatus folder = FileOverlay.StatusOf(node: null, place) with { Owner = process.Credentials.Owner };
        return names switch
        {
            [] or ["fd"] => new LowerNode(folder),
            ["fd", var name] => FindDescriptor(process, name, folder),
            [var name] when Links.TryGetValue(name, out var target) => LowerNode.LinkTo(target(process), folder),
            [var name] when Texts.TryGetValue(name, out var text) => SystemTextFile.NodeOf(place, folder, length: 0, () => text(process)),
            _ => null,
        };
    }

    public static IEnumerable<string> Names(NativeProgram program, string place) => Split(program, place) switch
    {
        null when place == "proc" => program.Processes.Select(static process => $"{process.Id}"),
        (_, []) => [.. Texts.Keys, .. Links.Keys, "fd"],
        (var process, ["fd"]) => process.Descriptors.Numbers().Select(static number => $"{number}"),
        _ => [],
    };

    public static IEnumerable<OpenFile> OpenFilesOf(NativeProcess process) =>
        process.Descriptors.Numbers().Select(process.Descriptors.Get<OpenFile>).OfType<OpenFile>();

    private static (NativeProcess Process, string[] Names)? Split(NativeProgram program, string place) =>
        place.Split('/') is ["proc", var id, .. var names] && program.Processes.Find(one => $"{one.Id}" == id) is { } process
            ? (process, names) : null;

    // A file with a name is opened again. Any other link leads to an unlisted neighbor, which shares the file with the new descriptor.
    private static LowerNode? FindDescriptor(NativeProcess process, string name, NodeStatus link)
    {
        if (int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out int number))
        {
            return process.Descriptors.Get<OpenFile>(number) is { } open ? LowerNode.LinkTo(TargetOf(process.Program, open), link) : null;
        }

        if (OpenFilesOf(process).FirstOrDefault(open => TargetOf(process.Program, open) == name) is not { } file)
        {
            return null;
        }

        return new LowerNode(NativeFiles.Of(process.Program).StatusOf(file), Open: () =>
        {
            file.References++;
            return file;
        });
    }

    private static string TargetOf(NativeProgram program, OpenFile file)
    {
        string? place = file switch
        {
            HostedFile open => MachineFiles.CurrentPathOf(program.Machine, open),
            PlainFile plain and not MemoryFile => plain.Place,
            _ => null,
        };
        if (place is not null)
        {
            return MachineFiles.Decode($"/{place}");
        }

        string kind = file switch
        {
            HostedFile or PlainFile => "deleted",
            HostedSocket and not UnixSocket { IsPipe: true } => "socket",
            _ => "pipe",
        };
        return $"{kind}:[{NativeFiles.Of(program).NumberOf(file)}]";
    }

    // The real kernel reads these from the memory of the process, so they also show a title that a server has set.
    private static string ReadReal(NativeProcess process, string name) =>
        process.Threads.Find(static thread => thread.IsAlive) is { } thread
            ? Encoding.UTF8.GetString(File.ReadAllBytes($"/proc/{thread.Tracee.Id}/{name}")) : string.Empty;

    private static string StateOf(NativeProcess process) => process switch
    {
        { IsAlive: false } => "Z (zombie)",
        { IsStopped: true } => "T (stopped)",
        _ => process.Threads.TrueForAll(static thread => thread.WaitsFor is not null) ? "S (sleeping)" : "R (running)",
    };

    private static string DescribeStat(NativeProcess process)
    {
        const string NoTerminal = "0 -1", Priority = "20 0", Memory = "16777216 4096";
        string ids = $"{process.ParentId} {process.Group} {process.Session}";
        return $"{process.Id} ({process.Name}) {StateOf(process)[0]} {ids} {NoTerminal}{Zeros(9)} {Priority} "
            + $"{ThreadsOf(process)} 0 {process.StartedAt / NanosecondsPerTick} {Memory}{Zeros(28)}\n";
    }

    private static string DescribeStatus(NativeProcess process)
    {
        static string Columns(Credentials.Ids ids) => $"{ids.Real}\t{ids.Effective}\t{ids.Saved}\t{ids.Effective}";
        Credentials own = process.Credentials;
        return $"Name:\t{process.Name}\nState:\t{StateOf(process)}\nTgid:\t{process.Id}\nPid:\t{process.Id}\nPPid:\t{process.ParentId}\n"
            + $"Uid:\t{Columns(own.User)}\nGid:\t{Columns(own.Group)}\nGroups:\t{string.Join(' ', own.OtherGroups)} \n"
            + $"VmSize:\t16384 kB\nVmRSS:\t16384 kB\nThreads:\t{ThreadsOf(process)}\n";
    }

    private static int ThreadsOf(NativeProcess process) => Math.Max(1, process.Threads.Count(static thread => thread.IsAlive));

    private static string Zeros(int count) => string.Concat(Enumerable.Repeat(" 0", count));
}
