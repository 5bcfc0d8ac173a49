namespace SimGraph.HostedPrograms;

/// <summary>Programs that fail if they find state from an earlier start.</summary>
internal static class Statics
{
    private const string Name = "HOSTED_STARTED";
    private static readonly List<int> Starts = [];

    [ThreadStatic]
    private static int t_starts;

    public static async Task<int> CountAsync()
    {
        await Task.Yield();
        bool isSet = Environment.GetEnvironmentVariable(Name) is not null || AppContext.TryGetSwitch(Name, out _);
        Environment.SetEnvironmentVariable(Name, "yes");
        AppContext.SetSwitch(Name, true);
        Registration.Use();
        return !isSet && Starts.Count == 1 && ++t_starts == 1 && --Stock<string>.Count == 2 && --Stock<int>.Count == 2 ? 0 : 1;
    }

    /// <summary>The runtime's intern pool cannot be reset.</summary>
    public static int Intern()
    {
        string text = new('x', 77);
        return ReferenceEquals(string.Intern(text), text) ? 0 : 1;
    }

    private static class Stock<T>
    {
        public static int Count = 3;
    }

    private static class Registration
    {
        static Registration() => Starts.Add(1);

        public static void Use()
        {
        }
    }
}
