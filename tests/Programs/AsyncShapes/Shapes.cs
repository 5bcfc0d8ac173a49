namespace AsyncShapes;

internal interface IGreeting<in T>
{
    async Task<string> GreetAsync(T name)
    {
        await Task.Yield();
        return $"hello {name}";
    }
}

internal interface IPair<TFirst, TSecond>
{
    ValueTask<string> JoinAsync(TFirst first, TSecond second);
}

internal struct Counter(int start)
{
    private int _count = start;

    public async Task<int> AddAsync(int a, int b, int c, int d, int e)
    {
        await Task.Delay(1);
        e++;
        return _count += a + b + c + d + e;
    }
}

internal sealed class Box<T>(T value)
    where T : IComparable<T>
{
    public async Task<(T, int)> PairAsync<TItems>(TItems items)
        where TItems : IEnumerable<T>
    {
        await Task.Delay(1);
        return (value, value.CompareTo(items.First()));
    }
}

internal class Parent
{
    public virtual async Task<string> NameAsync()
    {
        await Task.Delay(1);
        return "parent";
    }

    protected string Secret() => GetType().Name;
}

internal sealed class Derived : Parent, IGreeting<string>, IPair<int, string>, IAsyncDisposable
{
    public override async Task<string> NameAsync() => $"{await base.NameAsync()} of {Secret()}";

    public async Task<string> NameAsync(int times) => string.Concat(Enumerable.Repeat(await NameAsync(), times));

    public async Task FailAsync()
    {
        await using (this)
        {
            await Task.Delay(1);
        }

        throw new InvalidOperationException();
    }

    public async ValueTask DisposeAsync() => await Task.Delay(1);

    async ValueTask<string> IPair<int, string>.JoinAsync(int first, string second)
    {
        await Task.Delay(1);
        return $"{first} {second}";
    }
}

internal static class Numbers
{
    public static async IAsyncEnumerable<int> CountAsync(int count)
    {
        for (int number = 0; number < count; number++)
        {
            await Task.Delay(1);
            yield return number;
        }
    }
}
