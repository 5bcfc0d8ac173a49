using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Files;

/// <summary>
/// The open descriptors of a process. Their numbers are far above those of real descriptors, which the process may also use, for instance
/// to read its own assemblies.
/// </summary>
internal sealed class ProcessDescriptors(Machine machine, IProgramOutput output)
{
    public const int StandardError = 2;

    private const int StandardOutput = 1;
    private const int First = 100_000;
    private readonly DescriptorTable _table = new(First);
    private readonly Dictionary<nint, string> _origins = [];
    private readonly ConsoleStream _output = new(machine, output, isError: false);
    private readonly ConsoleStream _error = new(machine, output, isError: true);

    /// <summary>Raised with the number of each new descriptor.</summary>
    public event Action<nint>? Added;

    /// <summary>Whether each open descriptor records the stack that opened it. This is slow.</summary>
    public bool KeepsOrigins { get; init; }

    public string WorkingFolder { get; set; } = "/";

    /// <summary>The real files that the process has open, by their real descriptors.</summary>
    public Dictionary<nint, (string Place, RealFiles.Status Status)> Real { get; } = [];

    public EventPort Events { get; } = new();

    public List<FileWatcher> Watchers { get; } = [];

    /// <summary>The descriptor of the event port. Each process has one port, and requests it once.</summary>
    public static nint EventPortNumber => First - 1;

    /// <summary>How many descriptors the process has opened so far.</summary>
    public int Opened { get; private set; }

    /// <summary>A number is never used again, so reports can identify a descriptor by it.</summary>
    public nint Add(object descriptor)
    {
        int number = First + Opened++;
        _table.Put(number, descriptor as OpenFile ?? new Handle(descriptor));
        if (KeepsOrigins)
        {
            _origins.Add(number, StackText.OfCaller());
        }

        Added?.Invoke(number);
        return number;
    }

    /// <summary>Gives a socket the number of another one, which has not been used yet.</summary>
    public void Replace(nint number, HostedSocket socket)
    {
        _table.Remove((int)number);
        _table.Put((int)number, socket);
    }

    /// <summary>Describes each open descriptor for a report, with the stack that opened it.</summary>
    public IEnumerable<(nint Number, string What, string? Origin)> Describe() =>
        from number in _table.Numbers()
        let what = Get<object>(number) switch
        {
            HostedSocket socket => $"{socket}",
            HostedFile file => $"file /{file.Path}",
            FileWatcher { Folder: { } folder } => $"watcher of /{folder}",
            _ => null,
        }
        where what is not null
        select ((nint)number, what, _origins.GetValueOrDefault(number));

    public T? Get<T>(nint number)
        where T : class => number == (int)number ? Unwrap(_table.Get<OpenFile>((int)number)) as T : null;

    public HostedSocket? Socket(nint number) => Get<HostedSocket>(number);

    public FileWatcher? Watcher(nint number) => Get<FileWatcher>(number);

    public FolderListing? Listing(nint number) => Get<FolderListing>(number);

    public HostedFile? File(nint number) => Get<HostedFile>(number);

    /// <summary>Returns null if the descriptor is not a console stream.</summary>
    public ConsoleStream? Console(nint number) => number switch
    {
        StandardOutput => _output,
        StandardError => _error,
        _ => Get<ConsoleStream>(number),
    };

    /// <summary>Whether the descriptor is standard input or a duplicate of it, which is stored as <see cref="Stream.Null"/>.</summary>
    public bool IsInput(nint number) => number == 0 || Get<Stream>(number) == Stream.Null;

    public void FlushConsole()
    {
        _output.Flush();
        _error.Flush();
    }

    public bool Remove(nint number, out object? descriptor) => (descriptor = Unwrap(_table.Remove((int)number))) is not null;

    private static object? Unwrap(OpenFile? file) => file is Handle handle ? handle.Value : file;

    /// <summary>Something other than a file that the framework or a library identifies by a descriptor.</summary>
    private sealed class Handle(object value) : OpenFile
    {
        public object Value => value;
    }
}
