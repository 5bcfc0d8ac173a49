using System.Runtime.CompilerServices;
using System.Threading.Channels;

#pragma warning disable VSTHRD200 // The names are those of .NET.

namespace SimGraph.Coyote.Hooks.Former;

/// <summary>Replaces methods of .NET that continue on the global queue of the pool, which <see cref="PoolWork"/> cannot catch.</summary>
internal static class AwaitReplacements
{
    public static async IAsyncEnumerable<T> ReadAllAsync<T>(ChannelReader<T> reader, [EnumeratorCancellation] CancellationToken token)
    {
        while (await reader.WaitToReadAsync(token))
        {
            CodeHooks.Interleave();
            while (reader.TryRead(out T? item))
            {
                yield return item;
            }
        }
    }

    public static Task AsTask(ref ValueTask task) => AwaitAsync(task);

    public static Task<T> AsTask<T>(ref ValueTask<T> task) => AwaitAsync(task);

    private static async Task AwaitAsync(ValueTask task) => await task;

    private static async Task<T> AwaitAsync<T>(ValueTask<T> task) => await task;
}
