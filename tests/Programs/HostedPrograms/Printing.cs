namespace SimGraph.HostedPrograms;

internal static class Printing
{
    public static int WriteInParts()
    {
        Console.WriteLine(42);
        Console.Write("one ");
        Console.WriteLine("line");
        Console.WriteLine();
        using Stream output = Console.OpenStandardOutput();
        foreach (byte part in "5 €"u8)
        {
            output.WriteByte(part);
        }

        return 0;
    }
}
