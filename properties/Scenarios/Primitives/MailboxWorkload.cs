using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Primitives;

/// <summary>Several writers, some of which cancel, one reader, and a task that closes the mailbox.</summary>
internal sealed class MailboxWorkload(World world, Machine machine, IPlatform platform)
    : PrimitiveWorkload(world, machine, platform, "mailbox")
{
    internal const string WithdrawnProbe = "primitives.mailbox.withdrawn";
    private const int WeightsMax = 5;
    private readonly Queue<int> _items = new();
    private readonly LinkedList<(int Item, PredictedEnd Post)> _waiting = new();
    private Mailbox<int> _mailbox = new(1);
    private PredictedEnd? _reader;
    private int _capacity;
    private long _weightMax;
    private int _posts;
    private bool _closed;

    public override async Task RunAsync()
    {
        _capacity = 1 + Draw(3);
        _weightMax = Percent(50) ? long.MaxValue : 1 + Draw(2 * WeightsMax);
        _mailbox = _weightMax == long.MaxValue ? new Mailbox<int>(_capacity) : new Mailbox<int>(_capacity, _weightMax, WeightOf);
        _items.Clear();
        _waiting.Clear();
        _reader = null;
        _closed = false;
        int writers = 1 + Draw(4);
        await UseAsync(writers + 2, user => user == 0 ? ReadAsync() : user == 1 ? CloseAsync() : WriteAsync());
        Check(_mailbox.IsClosed && _mailbox.Count == 0, "a closed mailbox must be empty once it is drained");
    }

    private async Task WriteAsync()
    {
        for (int left = 2 + Draw(6); left > 0; left--)
        {
            await PauseAsync();
            int item = ++_posts;
            if (Percent(20))
            {
                bool expected = !_closed && _waiting.Count == 0 && HasRoomFor(item);
                Accept(item, expected);
                Check(_mailbox.TryPost(item) == expected, "TryPost must succeed exactly when there is room");
                CheckCount();
            }
            else if (Percent(40))
            {
                await PostAndCancelAsync(item);
            }
            else
            {
                var post = new PredictedEnd();
                await JudgeAsync("PostAsync", post, token => PostAsync(item, post, token), CancellationToken.None);
            }
        }
    }

    private async Task PostAndCancelAsync(int item)
    {
        using var cancellation = new CancellationTokenSource();
        var post = new PredictedEnd();
        bool before = Percent(20);
        if (before)
        {
            CancelPost(post, cancellation);
        }

        Task posting = JudgeAsync("PostAsync", post, token => PostAsync(item, post, token), cancellation.Token);
        await PauseAsync();
        if (!before)
        {
            CancelPost(post, cancellation);
        }

        await posting;
    }

    private Task<bool> PostAsync(int item, PredictedEnd post, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
        {
            post.Decide(CallEnd.Cancelled, Now);
        }
        else if (_closed)
        {
            post.Decide(CallEnd.Refused, Now);
        }
        else if (_waiting.Count == 0 && HasRoomFor(item))
        {
            post.Decide(CallEnd.Done, Now);
            Accept(item, taken: true);
        }
        else
        {
            _waiting.AddLast((item, post));
        }

        Task<bool> posting = _mailbox.PostAsync(item, cancellationToken);
        CheckCount();
        return posting;
    }

    private void CancelPost(PredictedEnd post, CancellationTokenSource cancellation)
    {
        LinkedListNode<(int Item, PredictedEnd Post)>? place = _waiting.First;
        while (place is not null && place.Value.Post != post)
        {
            place = place.Next;
        }

        if (place is not null)
        {
            Reached(WithdrawnProbe);
            _waiting.Remove(place);
            post.Decide(CallEnd.Cancelled, Now);
            AcceptWaiting();
        }

        cancellation.Cancel();
    }

    private static long WeightOf(int item) => 1 + (item * 3 % WeightsMax);

    private bool HasRoomFor(int item) =>
        _items.Count < _capacity && (_items.Count == 0 || _items.Sum(WeightOf) + WeightOf(item) <= _weightMax);

    private void AcceptWaiting()
    {
        while (_waiting.First is { } first && HasRoomFor(first.Value.Item))
        {
            _waiting.RemoveFirst();
            first.Value.Post.Decide(CallEnd.Done, Now);
            _items.Enqueue(first.Value.Item);
        }
    }

    private void Accept(int item, bool taken)
    {
        if (taken)
        {
            _items.Enqueue(item);
            Wake(CallEnd.Done);
        }
    }

    private void Wake(CallEnd end)
    {
        if (_reader is { IsOpen: true })
        {
            _reader.Decide(end, Now);
        }
    }

    private async Task ReadAsync()
    {
        while (!_closed || _items.Count > 0)
        {
            using var cancellation = new CancellationTokenSource();
            var reader = new PredictedEnd();
            Task waiting = JudgeAsync("WaitToReceiveAsync", reader, token => WaitToReceiveAsync(reader, token), cancellation.Token);
            if (Percent(30))
            {
                await PauseAsync();

                // A reader that has been woken but has not resumed yet checks its token again.
                if (!waiting.IsCompleted)
                {
                    reader.Decide(CallEnd.Cancelled, Now);
                }

                cancellation.Cancel();
            }

            await waiting;
            for (int most = Draw(4); most > 0; most--)
            {
                Receive();
            }

            if (Percent(50))
            {
                await PauseAsync();
            }
        }

        Check(!_mailbox.TryReceive(out _), "an empty mailbox must return no item");
    }

    private Task<bool> WaitToReceiveAsync(PredictedEnd reader, CancellationToken cancellationToken)
    {
        if (_items.Count > 0)
        {
            reader.Decide(CallEnd.Done, Now);
        }
        else if (_closed)
        {
            reader.Decide(CallEnd.Refused, Now);
        }
        else
        {
            _reader = reader;
        }

        return _mailbox.WaitToReceiveAsync(cancellationToken);
    }

    private void Receive()
    {
        bool expected = _items.TryDequeue(out int item);
        AcceptWaiting();
        bool received = _mailbox.TryReceive(out int actual);
        Check(received == expected && (!expected || actual == item), $"{(received ? $"item {actual}" : "nothing")} was received, but "
            + $"{(expected ? $"item {item}" : "nothing")} is next");
        CheckCount();
    }

    private async Task CloseAsync()
    {
        for (int pauses = Draw(8); pauses > 0; pauses--)
        {
            await PauseAsync();
        }

        for (int times = 1 + Draw(2); times > 0; times--)
        {
            _closed = true;
            foreach ((_, PredictedEnd post) in _waiting)
            {
                post.Decide(CallEnd.Refused, Now);
            }

            _waiting.Clear();
            Wake(_items.Count > 0 ? CallEnd.Done : CallEnd.Refused);
            _mailbox.Close();
            Check(_mailbox.IsClosed, "IsClosed must be true after Close");
            await PauseAsync();
        }
    }

    private void CheckCount() =>
        Check(_mailbox.Count == _items.Count, $"the mailbox holds {_mailbox.Count} items instead of {_items.Count}");
}
