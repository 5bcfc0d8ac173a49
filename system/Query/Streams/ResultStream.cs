// Carries results from a producer task to a reader. The buffer is bounded, so a slow reader applies backpressure.
//
// A stream owns its producer. Disposing the stream, whether or not it was read to the end, cancels the producer and waits for it. A
// producer that reads another stream disposes that stream before it ends (Stages). So once the last stage is disposed, every earlier stage
// has ended, starting with the first.
//
// The producer's task records one of three outcomes before it closes the mailbox: completed, failed (the reader gets the exception after
// the preceding results) or cancelled. Only completion reads as the end of the stream, so a reader never mistakes partial results for
// complete ones.

using System.Runtime.ExceptionServices;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Budgets;

namespace SimGraph.Query;

/// <summary>A stream of results. One reader at a time; it must always be disposed.</summary>
public sealed class ResultStream<T> : IAsyncDisposable
{
    private readonly Mailbox<T> _items;
    private readonly TaskScope _scope;
    private ExceptionDispatchInfo? _failure;
    private OperationCanceledException? _cancellation;
    private int _disposed;

    internal ResultStream(TaskScope owner, string name, StreamOptions options)
    {
        Owner = owner;
        Options = options;
        _items = new Mailbox<T>(options.Capacity, BudgetedReader.QueuedBytesMax, ResultSize.Of);
        _scope = owner.CreateChild(name);
    }

    /// <summary>The scope in which downstream stages are started.</summary>
    internal TaskScope Owner { get; }

    internal StreamOptions Options { get; }

    private bool IsDisposed => Volatile.Read(ref _disposed) != 0;

    /// <summary>Takes the next result if one is available.</summary>
    /// <exception cref="ObjectDisposedException">The stream was disposed.</exception>
    public bool TryRead(out T item)
    {
        ThrowIfDisposed();
        return _items.TryReceive(out item);
    }

    /// <summary>Waits until a result is available (true) or the stream is exhausted (false).</summary>
    /// <exception cref="OperationCanceledException">
    /// The token, the stream or its owner was cancelled, so there may be more results. If only the token was cancelled, reading can
    /// continue.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The stream was disposed before the call.</exception>
    public async ValueTask<bool> WaitToReadAsync(CancellationToken cancellation)
    {
        ThrowIfDisposed();
        bool ready = await _items.WaitToReceiveAsync(cancellation);
        if (IsDisposed)
        {
            throw new OperationCanceledException($"the stream '{_scope.Path}' was disposed while it was read");
        }

        if (ready)
        {
            return true;
        }

        _failure?.Throw();
        return _cancellation is null
            ? false
            : throw new OperationCanceledException(
                $"the stream '{_scope.Path}' was cancelled before its end", _cancellation, _cancellation.CancellationToken);
    }

    /// <summary>
    /// Stops the producer and all upstream stages, and waits for them. Unread results are dropped. Idempotent, and safe to call
    /// concurrently with a read.
    /// </summary>
    /// <exception cref="StopTimeoutException">A producer did not end within <see cref="StreamOptions.StopLimit"/>; a later call waits
    /// again.</exception>
    public async ValueTask DisposeAsync()
    {
        Volatile.Write(ref _disposed, 1);
        await _scope.StopAsync(Options.StopLimit);
    }

    /// <summary>Stops the stream on behalf of a downstream stage, whose own reader enforces the timeout.</summary>
    internal async Task EndAsync()
    {
        Volatile.Write(ref _disposed, 1);
        await _scope.StopAsync(TimeSpan.FromDays(1));
    }

    internal void Begin(Func<ResultWriter<T>, CancellationToken, Task> producer) =>
        _scope.Run("produce", stopping => ProduceAsync(producer, stopping));

    private async Task ProduceAsync(Func<ResultWriter<T>, CancellationToken, Task> producer, CancellationToken stopping)
    {
        try
        {
            await producer(new ResultWriter<T>(_items), stopping);

            // The producer may have returned early because it was cancelled.
            stopping.ThrowIfCancellationRequested();
        }
        catch (OperationCanceledException exception)
        {
            _cancellation = exception;
        }
#pragma warning disable CA1031 // Rethrown to the reader.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _failure = ExceptionDispatchInfo.Capture(exception);
        }
        finally
        {
            _items.Close();
        }
    }

    private void ThrowIfDisposed() => ObjectDisposedException.ThrowIf(IsDisposed, this);
}
