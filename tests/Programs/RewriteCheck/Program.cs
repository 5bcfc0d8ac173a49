// Run by the build before Coyote rewrites, and with --watch and --engine after it (properties/CoyoteRewrite.targets).

using SimGraph.RewriteCheck;

if (args is ["--watch", .. string[] assemblies])
{
    Array.ForEach(assemblies, AccessHooks.AddTo);
    return 0;
}

if (args is ["--engine", string folder, string tests])
{
    CoyoteModule.ChangeAll(folder, tests);
    return 0;
}

return RewriteCheckProgram.Run(args, Console.Out);
