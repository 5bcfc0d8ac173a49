// Inside a guest, rewriting is slow, because every hash code passes the simulator's hooks, and it retains hundreds of megabytes. The
// driver cannot do it either: rewritten code refers to the guest's version of .NET, which may be a later one.
//
// The rewriter only fills the cache. If it fails for any reason, the guest finds no entry and rewrites the assembly itself, so errors need
// no protocol. It waits for nothing but its next job, and ends with its standard input if the driver is killed.

using System.Collections.Concurrent;
using System.Diagnostics;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>A child process that rewrites assemblies for one <see cref="RunProcess"/>. It starts with the first job.</summary>
/// <param name="start">Its command, with all three streams redirected.</param>
/// <param name="turns">A lock for each job, shared by guests that run in parallel, so that only one of them pays for an assembly.</param>
internal sealed class RewriterProcess(Func<ProcessStartInfo> start, ConcurrentDictionary<string, SemaphoreSlim> turns) : IDisposable
{
    private Process? _process;

    /// <summary>Returns when the job is done, has failed or is aborted.</summary>
    public void Execute(string job, CancellationToken abort)
    {
        SemaphoreSlim turn = turns.GetOrAdd(job, static _ => new SemaphoreSlim(1));
        try
        {
            turn.Wait(abort);
        }
        catch (OperationCanceledException)
        {
            return;
        }

        try
        {
            Exchange(job, abort);
        }
        catch (Exception exception) when (exception is IOException or System.ComponentModel.Win32Exception)
        {
            // The process has ended, or cannot start.
        }
        finally
        {
            turns.TryRemove(job, out _);
            turn.Release();
        }
    }

    public void Kill() => _process?.Kill();

    public void Dispose()
    {
        Kill();
        _process?.WaitForExit();
        _process?.StandardInput.BaseStream.Dispose();
        _process?.StandardOutput.Dispose();
        _process?.Dispose();
    }

    private void Exchange(string job, CancellationToken abort)
    {
        if (_process is null)
        {
            _process = Process.Start(start())!;
            _process.BeginErrorReadLine();
        }

        using CancellationTokenRegistration kill = abort.Register(Kill);
        _process.StandardInput.WriteLine(job);
        while (_process.StandardOutput.ReadLine() is { } line && !line.EndsWith(job, StringComparison.Ordinal))
        {
            // A startup hook or a profiler may print too.
        }
    }
}
