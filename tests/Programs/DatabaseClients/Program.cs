await (args[0] switch
{
    "nothing" => Task.CompletedTask,
    _ => throw new ArgumentException($"there is no program '{args[0]}'"),
});
