// A thread may wait inside SQLite: for the disk, for a lock, or in a function of the program. It then holds real mutexes, and a second
// thread that asked for one would block the whole run. So the second thread waits here, in virtual time, before it calls SQLite.
//
// A connection has no real mutex at all. That of a shared cache cannot be turned off, and SQLite does not tell which caches a connection
// has. So all shared caches of a process count as one.

using System.Runtime.ExceptionServices;
using SimGraph.Posix;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The threads of a run that are inside SQLite.</summary>
internal sealed class SqliteThreads
{
    private readonly List<Call> _calls = [];

    public bool IsAnyInside => _calls.Count > 0;

    /// <summary>The connection that the running thread has called last, if it is known.</summary>
    public SqliteConnection? Connection => Innermost(Run.Baton.EnsureSelf()) is >= 0 and int index ? _calls[index].Connection : null;

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Executes a callback. No exception may pass through SQLite, so one that is no error of a file is thrown later.</summary>
    /// <param name="callback">Returns a code of SQLite.</param>
    /// <param name="error">The code of a failure.</param>
    /// <param name="errorIfFull">The code for a full disk, if it differs.</param>
    public static int Guard(Func<int> callback, int error, int? errorIfFull = null)
    {
        // Without a run, a process or a run that has ended is closing its connections, which must change nothing.
        if (PatchedRuntime.Current is not InterceptedRun { World.IsUnwinding: false } run)
        {
            return error;
        }

        try
        {
            return callback();
        }
        catch (RunEndedException)
        {
            return error;
        }
#pragma warning disable CA1031 // An exception must not pass native frames, so the method Leave throws it later.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            int? errno = NativeFiles.ErrorOf(failure);
            run.Part<SqliteThreads>().Defer(errno is null ? failure : null);
            return errno == ErrorNumber.NoSpace ? errorIfFull ?? error : error;
        }
    }

    public bool IsAnyInsideOf(SqliteFileSystem files) =>
        _calls.Exists(one => one.Process == files.Process || one.Connection?.FileSystem == files);

    /// <summary>Waits until no other thread uses the connection, or its caches.</summary>
    /// <param name="self">The running thread.</param>
    /// <param name="connection">Null if the call has none, or if it is not known.</param>
    /// <param name="caches">The owner of the shared caches that a call of an unknown connection may use.</param>
    public void Enter(RunThread self, SqliteConnection? connection, SqliteFileSystem? caches)
    {
        if (IsAnyInside && (connection is not null || caches is not null))
        {
            WaitFor(self, connection, caches);
        }

        _calls.Add(new(self, Run.Process, connection, caches, Failure: null));
        self.IsInCallback = true;
    }

    /// <summary>Lets the running thread's connection use shared caches from now on.</summary>
    public void ShareCaches()
    {
        if (Connection is { Caches: null } connection)
        {
            WaitFor(Run.Baton.EnsureSelf(), connection, connection.FileSystem);
            connection.Caches = connection.FileSystem;
        }
    }

    public void Leave()
    {
        RunThread self = Run.Baton.EnsureSelf();
        int index = Innermost(self);
        ExceptionDispatchInfo? failure = _calls[index].Failure;
        _calls.RemoveAt(index);
        self.IsInCallback = Innermost(self) >= 0;
        failure?.Throw();
    }

    private int Innermost(RunThread thread)
    {
        int index = _calls.Count - 1;
        while (index >= 0 && _calls[index].Thread != thread)
        {
            index--;
        }

        return index;
    }

    private void Defer(Exception? failure)
    {
        if (failure is not null && Innermost(Run.Baton.EnsureSelf()) is >= 0 and int index && _calls[index].Failure is null)
        {
            _calls[index] = _calls[index] with { Failure = ExceptionDispatchInfo.Capture(failure) };
        }
    }

    private void WaitFor(RunThread self, SqliteConnection? connection, SqliteFileSystem? caches)
    {
        bool IsFree() => !_calls.Exists(other => other.Thread != self && ((connection is not null && other.Connection == connection)
            || ((caches ?? connection?.Caches) is { } needed && needed == (other.Caches ?? other.Connection?.Caches))));
        if (!IsFree())
        {
            Run.Waits.Wait("a connection of SQLite", Timeout.InfiniteTimeSpan, IsFree, IsFree, isInterruptible: false);
        }
    }

    private readonly record struct Call(
        RunThread Thread, SimulatedProcess Process, SqliteConnection? Connection, SqliteFileSystem? Caches, ExceptionDispatchInfo? Failure);
}
