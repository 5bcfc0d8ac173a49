using Microsoft.Win32.SafeHandles;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Uses the two handles of an anonymous pipe as files. A call blocks only while another thread does its counterpart.</summary>
internal sealed class PipeSequence : Sequence
{
    private readonly SafeFileHandle[] _ends = new SafeFileHandle[2];
    private int _unread;

    protected override void Execute()
    {
        SafeFileHandle.CreateAnonymousPipe(out _ends[0], out _ends[1], Pick(false, true), Pick(false, true));
        for (int step = 0; step < 12; step++)
        {
            (int end, int count) = (Random.Next(2), Pick(0, 1, 100, 3000));
            Pick<Action<int, int>>(Read, Read, Write, Write, Write, Describe, Describe, Transfer, Close)(end, count);
        }

        Array.ForEach(_ends, static end => end.Dispose());
    }

#pragma warning disable VSTHRD002 // A sequence has its own thread.
    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

    private void Read(int end, int count)
    {
        (bool isAsync, byte[] bytes) = (Pick(false, true), new byte[count]);
        if (end == 1 || _unread > 0 || _ends[1].IsClosed)
        {
            Ask("Read", $"{end} {count} {isAsync}", () =>
                _unread -= isAsync ? Wait(RandomAccess.ReadAsync(_ends[end], bytes, 0).AsTask()) : RandomAccess.Read(_ends[end], bytes, 0));
        }
    }

    private void Write(int end, int count) => Do("Write", $"{end} {count}", () =>
    {
        RandomAccess.Write(_ends[end], new byte[count], 0);
        _unread += count;
    });

    private void Describe(int end, int count) => Pick<Action>(
        () => Ask("Kind", $"{end}", () => (_ends[end].Type, _ends[end].IsAsync)),
        () => Ask("Length", $"{end}", () => RandomAccess.GetLength(_ends[end])),
        () => Do("SetLength", $"{end}", () => RandomAccess.SetLength(_ends[end], count)),
        () => Do("Flush", $"{end}", () => RandomAccess.FlushToDisk(_ends[end])))();

    // The bytes do not fit into the pipe. The streams close both ends.
    private void Transfer(int end, int count)
    {
        if (count > 100 && !Array.Exists(_ends, static one => one.IsClosed))
        {
            Ask("Transfer", $"{end}", () =>
            {
                using FileStream reader = new(_ends[0], FileAccess.Read), writer = new(_ends[1], FileAccess.Write);
                Task writing = Task.Run(async () =>
                {
                    await writer.WriteAsync(new byte[200_000]);
                    await writer.DisposeAsync();
                });
                return Wait(Task.Run(async () =>
                {
                    using var received = new MemoryStream();
                    await (end == 0 ? reader.CopyToAsync(received) : Task.Run(() => reader.CopyTo(received)));
                    await writing;
                    return (reader.CanSeek, received.Length);
                }));
            });
        }
    }

    private void Close(int end, int count) => Do("Close", $"{end}", _ends[end].Dispose);
}
