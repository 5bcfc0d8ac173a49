namespace Wallet;

/// <summary>The files in the folder <c>bugs</c> each switch on one bug. Without them, the service is correct.</summary>
internal static class Bug
{
    public static bool IsOn(string name) => Environment.GetEnvironmentVariable("BUG") == name;
}
