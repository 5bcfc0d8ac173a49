// Run by the build before Coyote rewrites, and with --watch and --engine after it (properties/CoyoteRewrite.targets).

using SimGraph.RewriteCheck;

if (args is ["--watch", .. string[] assemblies])
{
    Array.ForEach(assemblies, AccessHooks.AddTo);
    return 0;
}

if (args is ["--engine", string folder, string tests])
{
    return CoyoteModule.ChangeAll(folder, tests, Console.Out);
}

return RewriteCheckProgram.Run(args, Console.Out);
