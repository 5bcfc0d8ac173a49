// Calls each kind of async method that C# has. In the simulator, it must print what it prints without it.

using System.Diagnostics;
using AsyncShapes;

Console.WriteLine(await new Counter(2).AddAsync(1, 2, 3, 4, 5));
Console.WriteLine(await new Box<string>("a").PairAsync(new List<string> { "b" }));
Console.WriteLine(await ((IGreeting<string>)new Derived()).GreetAsync("default"));
Console.WriteLine(await ((IPair<int, string>)new Derived()).JoinAsync(1, "explicit"));
Console.WriteLine(await new Derived().NameAsync());
Console.WriteLine(await new Derived().NameAsync(2));
Console.WriteLine(await Task.Run(async () => await TwiceAsync(21)));
await foreach (int number in Numbers.CountAsync(3))
{
    Console.WriteLine(number);
}

try
{
    await new Derived().FailAsync();
}
catch (InvalidOperationException exception)
{
    await Task.Yield();
    Console.WriteLine(exception.StackTrace!.Split('\n')[0]);
    Console.WriteLine(new StackTrace(exception, fNeedFileInfo: true).GetFrame(0)!.GetFileLineNumber());
}

static async ValueTask<int> TwiceAsync(int number)
{
    await Task.Delay(1).ConfigureAwait(false);
    return 2 * number;
}
