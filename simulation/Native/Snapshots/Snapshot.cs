using System.Text;
using Microsoft.Win32.SafeHandles;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Snapshots;

/// <summary>
/// The state of this process and its native programs at one moment. Copies continue from there. They use the shared memory of the
/// original, so they run one at a time, and only after its native programs have ended.
/// </summary>
internal sealed class Snapshot : IDisposable
{
    private const int ClosesOnExec = 1;

    // The runtime and the watchdog use other exit codes.
    private const int Answered = 80, Failed = 81;

    private readonly List<ProcessTemplate> _processes = [];
    private readonly SafeFileHandle _message = new(
        (nint)RealKernel.Require(RealKernel.Call(RealKernel.CreateMemoryFile, "message", ClosesOnExec), "memfd_create"), ownsHandle: true);

    private SimulatorTemplate? _simulator;

    public bool IsCopy => _simulator is { IsCopy: true };

    /// <summary>Returns null in the original. Returns again in each copy, with the argument of <see cref="Ask"/>.</summary>
    /// <exception cref="TracingException">No snapshot can be taken now. The run is unaffected.</exception>
    public string? Take(ForkHandler handler, IEnumerable<NativeProgram> programs, TimeSpan patience)
    {
        var memory = new SavedMemory();
        foreach (NativeProcess process in programs.SelectMany(static program => program.Processes).Where(static one => one.IsAlive))
        {
            _processes.Add(new ProcessTemplate(process));
            _processes[^1].Take(memory);
        }

        _simulator = new SimulatorTemplate(handler, patience);
        if (!IsCopy)
        {
            return null;
        }

        try
        {
            memory.Restore();
            _processes.ForEach(static process => process.Copy());
        }
        catch (TracingException exception)
        {
            Exit(Failed, exception.Message);
        }

        return Read();
    }

    /// <summary>Lets a new copy run, and returns its <see cref="Answer"/>; null if it has exited without one.</summary>
    /// <exception cref="TracingException">The copy has failed.</exception>
    public string? Ask(string question)
    {
        Write(question);
        int code = _simulator!.RunCopy();
        ReapCopies();
        return code switch
        {
            Answered => Read(),
            Failed => throw new TracingException(Read()),
            _ => null,
        };
    }

    /// <summary>Ends a copy.</summary>
    public void Answer(string answer) => Exit(Answered, answer);

    public void Dispose()
    {
        _simulator?.Dispose();
        _processes.ForEach(static process => process.Dispose());
        _processes.Clear();
        _simulator = null;
        _message.Dispose();
    }

    // The native processes of a copy are children of this process, like their templates.
    private static void ReapCopies()
    {
        const int AnyChild = -1, AllKindsWithoutWaiting = 0x4000_0001;
        while (RealKernel.Call(RealKernel.Wait, AnyChild, 0, AllKindsWithoutWaiting) > 0)
        {
        }
    }

    private void Exit(int code, string message)
    {
        Write(message);
        _ = RealKernel.Call("exit_group", code);
    }

    private void Write(string message)
    {
        RandomAccess.SetLength(_message, 0);
        RandomAccess.Write(_message, Encoding.UTF8.GetBytes(message), fileOffset: 0);
    }

    private string Read()
    {
        byte[] bytes = new byte[RandomAccess.GetLength(_message)];
        return Encoding.UTF8.GetString(bytes, 0, RandomAccess.Read(_message, bytes, fileOffset: 0));
    }
}
