// A bounded queue with one reader and many writers. It is built on lock and TaskCompletionSource, because Coyote controls those but not
// Channel<T>. Closing refuses new items and lets the reader drain the rest before it sees the end, so no accepted item is dropped.
//
// Concurrency model: one lock guards all state. A waiting writer is kept in a list with its item. The operation that removes it under the
// lock (a receive that makes room, Close, or its own cancellation) decides its fate, so an item is accepted at most once and no free slot
// is missed. Writers wait only while the queue is full, so items are received in posting order. Waiters are signalled outside the lock.
//
// With weighted items, the first waiting writer may need more room than one item frees, and several light items may fit in place of a heavy
// one. No writer may overtake the first, which would otherwise starve.

using SimGraph.Runtime.Probes;

namespace SimGraph.Runtime.Concurrency;

/// <summary>A bounded, closable queue: many writers, one reader at a time, first in first out. Thread-safe.</summary>
public sealed class Mailbox<T>
{
    private readonly object _gate = new();
    private readonly Queue<T> _items = new();
    private readonly LinkedList<WaitingWriter> _waitingWriters = new();
    private readonly int _capacity;
    private readonly long _weightMax;
    private readonly Func<T, long>? _weigh;
    private long _weight;
    private CancellableWait<bool>? _waitingReader;
    private bool _closed;

    /// <param name="capacity">The maximum number of items; at least 1.</param>
    public Mailbox(int capacity)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(capacity, 1);
        _capacity = capacity;
    }

    /// <param name="capacity">The maximum number of items; at least 1.</param>
    /// <param name="weightMax">The maximum total weight. One item always fits into an empty mailbox.</param>
    /// <param name="weigh">
    /// Returns the weight of an item, such as its size. Called under a lock, and must always return the same value for an item.
    /// </param>
    public Mailbox(int capacity, long weightMax, Func<T, long> weigh)
        : this(capacity)
    {
        ArgumentNullException.ThrowIfNull(weigh);
        _weightMax = weightMax;
        _weigh = weigh;
    }

    /// <summary>The number of queued items, excluding those of waiting writers.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _items.Count;
            }
        }
    }

    /// <summary>True once <see cref="Close"/> was called.</summary>
    public bool IsClosed
    {
        get
        {
            lock (_gate)
            {
                return _closed;
            }
        }
    }

    /// <summary>Adds an item if there is room. False when full or closed.</summary>
    public bool TryPost(T item)
    {
        CancellableWait<bool>? reader;
        lock (_gate)
        {
            if (_closed || !TryEnqueue(item))
            {
                return false;
            }

            reader = TakeReader();
        }

        reader?.TryEnd(true);
        return true;
    }

    /// <summary>Adds an item, waiting for room. False when the mailbox is, or becomes, closed: the item was not taken.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled; the item was not taken.</exception>
    public async Task<bool> PostAsync(T item, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("room in a mailbox", cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        CancellableWait<bool>? reader = null;
        WaitingWriter? writer = null;
        lock (_gate)
        {
            if (_closed)
            {
                return false;
            }

            if (TryEnqueue(item))
            {
                reader = TakeReader();
            }
            else
            {
                writer = new WaitingWriter(this, item);
                writer.Place = _waitingWriters.AddLast(writer);
            }
        }

        if (writer is not null)
        {
            return await WaitAsWriterAsync(writer, cancellationToken);
        }

        reader?.TryEnd(true);
        return true;
    }

    /// <summary>Takes an item if there is one.</summary>
    public bool TryReceive(out T item)
    {
        WaitingWriter? accepted;
        lock (_gate)
        {
            if (!_items.TryDequeue(out item!))
            {
                return false;
            }

            _weight -= WeightOf(item);
            accepted = AcceptWaiting();
        }

        Notify(accepted);
        return true;
    }

    /// <summary>Waits until an item can be taken (true), or the mailbox is closed and empty (false). One caller at a time.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled; no item is lost.</exception>
    public Task<bool> WaitToReceiveAsync(CancellationToken cancellationToken)
    {
        Task<bool> wait = WaitForItemAsync(cancellationToken);
        return wait.IsCompleted ? wait : WaitAsReaderAsync(wait, cancellationToken);
    }

    /// <summary>
    /// Acts as <see cref="WaitToReceiveAsync"/>, but leaves it to the caller to check the token after waking, which saves a state machine.
    /// </summary>
    internal Task<bool> WaitForItemAsync(CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("an item of a mailbox", cancellationToken);
        if (cancellationToken.IsCancellationRequested)
        {
            return Task.FromCanceled<bool>(cancellationToken);
        }

        CancellableWait<bool> reader;
        lock (_gate)
        {
            if (_items.Count > 0 || _closed)
            {
                return Task.FromResult(_items.Count > 0);
            }

            Invariant.Check(_waitingReader is null || _waitingReader.Task.IsCompleted, "a mailbox has one reader at a time");
            reader = new CancellableWait<bool>();
            _waitingReader = reader;
        }

        reader.CancelWith(throws: true, cancellationToken);
        return reader.Task;
    }

    /// <summary>Refuses new items; queued items can still be received. Idempotent.</summary>
    public void Close()
    {
        CancellableWait<bool>? reader;
        WaitingWriter[] writers;
        lock (_gate)
        {
            _closed = true;
            reader = TakeReader();
            writers = [.. _waitingWriters];
            _waitingWriters.Clear();
        }

        // A reader waits only while the queue is empty, so it has reached the end.
        reader?.TryEnd(false);
        foreach (WaitingWriter writer in writers)
        {
            writer.Accepted.TrySetResult(false);
        }
    }

    // Checks the token again after waking, so that a cancelled reader does not process another item.
    private static async Task<bool> WaitAsReaderAsync(Task<bool> wait, CancellationToken cancellationToken)
    {
        bool canReceive = await wait;
        cancellationToken.ThrowIfCancellationRequested();
        return canReceive;
    }

    private static async Task<bool> WaitAsWriterAsync(WaitingWriter writer, CancellationToken cancellationToken)
    {
        using TokenSubscription subscription = cancellationToken.Subscribe(
            static (state, token) => ((WaitingWriter)state!).Cancel(token), writer);
        return await writer.Accepted.Task;
    }

    private CancellableWait<bool>? TakeReader()
    {
        CancellableWait<bool>? reader = _waitingReader;
        _waitingReader = null;
        return reader;
    }

    private static void Notify(WaitingWriter? accepted)
    {
        while (accepted is not null)
        {
            WaitingWriter writer = accepted;
            accepted = writer.AcceptedNext;
            writer.Accepted.TrySetResult(true);
        }
    }

    private long WeightOf(T item) => _weigh is null ? 0 : _weigh(item);

    private bool HasRoomFor(long weight) => _items.Count < _capacity && (_items.Count == 0 || _weight + weight <= _weightMax);

    private bool TryEnqueue(T item)
    {
        long weight = WeightOf(item);
        if (_waitingWriters.Count > 0 || !HasRoomFor(weight))
        {
            return false;
        }

        _items.Enqueue(item);
        _weight += weight;
        return true;
    }

    /// <summary>Accepts as many waiting writers as fit, oldest first. The caller notifies them outside the lock.</summary>
    private WaitingWriter? AcceptWaiting()
    {
        WaitingWriter? first = null;
        WaitingWriter? last = null;
        while (_waitingWriters.First is { } place && WeightOf(place.Value.Item) is var weight && HasRoomFor(weight))
        {
            _waitingWriters.RemoveFirst();
            _items.Enqueue(place.Value.Item);
            _weight += weight;
            first ??= place.Value;
            last?.AcceptedNext = place.Value;
            last = place.Value;
        }

        return first;
    }

    private bool Withdraw(WaitingWriter writer)
    {
        WaitingWriter? accepted;
        lock (_gate)
        {
            if (writer.Place?.List is null)
            {
                return false;
            }

            _waitingWriters.Remove(writer.Place);
            accepted = AcceptWaiting();
        }

        Notify(accepted);
        return true;
    }

    private sealed class WaitingWriter(Mailbox<T> mailbox, T item)
    {
        internal T Item { get; } = item;

        internal TaskCompletionSource<bool> Accepted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal LinkedListNode<WaitingWriter>? Place { get; set; }

        /// <summary>The next writer accepted in the same batch.</summary>
        internal WaitingWriter? AcceptedNext { get; set; }

        internal void Cancel(CancellationToken cancellationToken)
        {
            if (mailbox.Withdraw(this))
            {
                Accepted.TrySetCanceled(cancellationToken);
            }
        }
    }
}
