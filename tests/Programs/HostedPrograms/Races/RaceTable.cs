using System.Reflection;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Runs small programs for the race detector. The class of each program is its expected verdict.</summary>
internal static class RaceTable
{
    /// <summary>Runs one program, such as "Racy.Field", or all of a class. "list" prints their names.</summary>
    public static async Task<int> RunAsync(string selection)
    {
        Type[] verdicts = [typeof(Ordered), typeof(Racy), typeof(Corrupting), typeof(Failing)];
        foreach (MethodInfo program in verdicts.SelectMany(static type => type.GetMethods(BindingFlags.Public | BindingFlags.Static))
            .OrderBy(static method => method.MetadataToken))
        {
            string name = $"{program.DeclaringType!.Name}.{program.Name}";
            if (selection == "list")
            {
                Console.WriteLine(name);
            }
            else if (selection == name || selection == program.DeclaringType.Name)
            {
                await program.CreateDelegate<Func<Cell, Task>>()(new Cell());
            }
        }

        return 0;
    }

    public static Task Twice(Action action) => Both(action, action);

    public static Task Both(Action first, Action second) => Task.WhenAll(Task.Run(first), Task.Run(second));

    /// <summary>Time separates the two actions, which is no synchronization.</summary>
    public static Task Apart(Action early, Action late) => Both(early, () =>
    {
        Thread.Sleep(20);
        late();
    });

    public static void Until(Func<bool> condition)
    {
        while (!condition())
        {
            Thread.Sleep(1);
        }
    }
}
