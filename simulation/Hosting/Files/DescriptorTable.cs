using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Sockets;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Files;

/// <summary>
/// What a process has open. Its numbers are far above real ones, which it may use too: to read its own program, for instance.
/// </summary>
internal sealed class DescriptorTable(Machine machine, IProgramOutput output)
{
    /// <summary>Number of standard error.</summary>
    public const int StandardError = 2;

    private const int StandardOutput = 1;
    private const int First = 100_000;
    private readonly Dictionary<nint, object> _open = [];
    private readonly Dictionary<nint, string> _origins = [];
    private readonly ConsoleStream _output = new(machine, output, isError: false);
    private readonly ConsoleStream _error = new(machine, output, isError: true);
    private nint _next = First;

    /// <summary>Whether each open descriptor remembers the stack that opened it: slow.</summary>
    public bool KeepsOrigins { get; init; }

    /// <summary>Null for that of the simulator.</summary>
    public string? WorkingFolder { get; set; }

    public EventPort Events { get; } = new();

    /// <summary>Which ports its sockets are bound to.</summary>
    public BoundPorts Ports { get; } = new();

    /// <summary>Bound Unix sockets, by inode or abstract name.</summary>
    public Dictionary<object, UnixSocket> UnixSockets { get; } = [];

    public List<FileWatcher> Watchers { get; } = [];

    /// <summary>The number of the event port; each process has one, and asks for it once.</summary>
    public static nint EventPortNumber => First - 1;

    public nint Add(object descriptor)
    {
        _open.Add(_next, descriptor);
        if (KeepsOrigins)
        {
            _origins.Add(_next, StackText.OfCaller());
        }

        return _next++;
    }

    /// <summary>What is open, for people, with the stack that opened it.</summary>
    public IEnumerable<(string What, string? Origin)> Describe() =>
        from open in _open
        let what = open.Value switch
        {
            HostedSocket socket => $"{socket}",
            HostedFile file => $"file /{file.Path}",
            FileWatcher { Folder: { } folder } => $"watcher of /{folder}",
            _ => null,
        }
        where what is not null
        select (what, _origins.GetValueOrDefault(open.Key));

    public HostedSocket? Socket(nint number) => _open.GetValueOrDefault(number) as HostedSocket;

    public FileWatcher? Watcher(nint number) => _open.GetValueOrDefault(number) as FileWatcher;

    public FolderListing? Listing(nint number) => _open.GetValueOrDefault(number) as FolderListing;

    public HostedFile? File(nint number) => _open.GetValueOrDefault(number) as HostedFile;

    /// <summary>The stream of the console that a number stands for; null for none.</summary>
    public ConsoleStream? Console(nint number) => number switch
    {
        StandardOutput => _output,
        StandardError => _error,
        _ => _open.GetValueOrDefault(number) as ConsoleStream,
    };

    /// <summary>Whether it is standard input, or a copy of it, which is kept as <see cref="Stream.Null"/>.</summary>
    public bool IsInput(nint number) => number == 0 || _open.GetValueOrDefault(number) == Stream.Null;

    public void FlushConsole()
    {
        _output.Flush();
        _error.Flush();
    }

    public bool Remove(nint number, out object? descriptor) => _open.Remove(number, out descriptor);
}
