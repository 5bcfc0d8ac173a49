using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Files;

/// <summary>
/// The open descriptors of a process. Their numbers are far above those of real descriptors, which the process may also use, for instance
/// to read its own assemblies.
/// </summary>
internal sealed class ProcessDescriptors(Machine machine, IProgramOutput output)
{
    public const int StandardError = 2;

    private const int StandardOutput = 1;
    private const int First = 100_000;
    private readonly Dictionary<nint, object> _open = [];
    private readonly Dictionary<nint, string> _origins = [];
    private readonly ConsoleStream _output = new(machine, output, isError: false);
    private readonly ConsoleStream _error = new(machine, output, isError: true);
    private nint _next = First;

    /// <summary>Whether each open descriptor records the stack that opened it. This is slow.</summary>
    public bool KeepsOrigins { get; init; }

    /// <summary>Null means the simulator's working folder.</summary>
    public string? WorkingFolder { get; set; }

    public EventPort Events { get; } = new();

    public List<FileWatcher> Watchers { get; } = [];

    /// <summary>The descriptor of the event port. Each process has one port, and requests it once.</summary>
    public static nint EventPortNumber => First - 1;

    /// <summary>How many descriptors the process has opened so far.</summary>
    public int Opened { get; private set; }

    public nint Add(object descriptor)
    {
        Opened++;
        _open.Add(_next, descriptor);
        if (KeepsOrigins)
        {
            _origins.Add(_next, StackText.OfCaller());
        }

        return _next++;
    }

    /// <summary>Describes each open descriptor for a report, with the stack that opened it.</summary>
    public IEnumerable<(nint Number, string What, string? Origin)> Describe() =>
        from open in _open
        let what = open.Value switch
        {
            HostedSocket socket => $"{socket}",
            HostedFile file => $"file /{file.Path}",
            FileWatcher { Folder: { } folder } => $"watcher of /{folder}",
            _ => null,
        }
        where what is not null
        select (open.Key, what, _origins.GetValueOrDefault(open.Key));

    public T? Get<T>(nint number)
        where T : class => _open.GetValueOrDefault(number) as T;

    public HostedSocket? Socket(nint number) => _open.GetValueOrDefault(number) as HostedSocket;

    public FileWatcher? Watcher(nint number) => _open.GetValueOrDefault(number) as FileWatcher;

    public FolderListing? Listing(nint number) => _open.GetValueOrDefault(number) as FolderListing;

    public HostedFile? File(nint number) => _open.GetValueOrDefault(number) as HostedFile;

    /// <summary>Returns null if the descriptor is not a console stream.</summary>
    public ConsoleStream? Console(nint number) => number switch
    {
        StandardOutput => _output,
        StandardError => _error,
        _ => _open.GetValueOrDefault(number) as ConsoleStream,
    };

    /// <summary>Whether the descriptor is standard input or a duplicate of it, which is stored as <see cref="Stream.Null"/>.</summary>
    public bool IsInput(nint number) => number == 0 || _open.GetValueOrDefault(number) == Stream.Null;

    public void FlushConsole()
    {
        _output.Flush();
        _error.Flush();
    }

    public bool Remove(nint number, out object? descriptor) => _open.Remove(number, out descriptor);
}
