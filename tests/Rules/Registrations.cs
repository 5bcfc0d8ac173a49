using Xunit;

namespace SimGraph.Tests.Rules;

/// <summary>Finds a class that has been written, but not listed.</summary>
internal static class Registrations
{
    public static void AssertComplete<T>(IEnumerable<T> listed, string list)
        where T : notnull
    {
        IEnumerable<Type> declared = typeof(T).Assembly.GetTypes().Where(static type => type.IsSubclassOf(typeof(T)) && !type.IsAbstract);
        string[] missing = [.. declared.Except(listed.Select(static one => one.GetType())).Select(static type => type.Name)];

        Assert.True(missing is [], $"Add {string.Join(" and ", missing)} to {list}.");
    }
}
